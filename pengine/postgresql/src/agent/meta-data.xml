<?xml version="1.0"?>
<resource-agent name="postgresql" version="1.0">
<version>1.1</version>
<longdesc lang="en">
Runs PostgreSQL 15 or later with synchronous replication, as a promotable clone with notify=true. It promotes only an instance that has every
acknowledged commit, and rewinds or copies the others by itself. 'pengine postgresql create' prepares the nodes and adds the resource.
</longdesc>
<shortdesc lang="en">A replicated PostgreSQL</shortdesc>
<parameters>
<parameter name="bindir" required="1">
<longdesc lang="en">The directory with postgres, psql and the other programs.</longdesc>
<shortdesc lang="en">Directory of the programs</shortdesc>
<content type="string"/>
</parameter>
<parameter name="datadir" required="1" unique-group="data">
<longdesc lang="en">The data directory. The agent keeps its state, and new and old copies, beside it.</longdesc>
<shortdesc lang="en">Data directory</shortdesc>
<content type="string"/>
</parameter>
<parameter name="config">
<longdesc lang="en">The server's configuration file. The default is postgresql.conf in the data directory.</longdesc>
<shortdesc lang="en">Configuration file</shortdesc>
<content type="string"/>
</parameter>
<parameter name="logfile">
<longdesc lang="en">The file for the server's output. The default is the name of the data directory, followed by ".log".</longdesc>
<shortdesc lang="en">Log file</shortdesc>
<content type="string"/>
</parameter>
<parameter name="pidfile">
<longdesc lang="en">The path of postmaster.pid in the data directory. With it, the daemon notices a crash at once.</longdesc>
<shortdesc lang="en">PID file</shortdesc>
<content type="string"/>
</parameter>
<parameter name="settings" reloadable="1">
<longdesc lang="en">
Settings for all nodes, as in: max_connections=200 log_line_prefix='%m %u'. They override the configuration file and ALTER SYSTEM.
'pengine postgresql set' checks and changes them.
</longdesc>
<shortdesc lang="en">Settings for all nodes</shortdesc>
<content type="string"/>
</parameter>
<parameter name="user">
<longdesc lang="en">The owner of the data. This user must be able to log in on the Unix socket as a superuser, without a password.</longdesc>
<shortdesc lang="en">Owner of the data</shortdesc>
<content type="string" default="postgres"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="60s"/>
<action name="stop" timeout="120s"/>
<action name="promote" timeout="600s"/>
<action name="demote" timeout="120s"/>
<action name="notify" timeout="90s"/>
<action name="reload-agent" timeout="30s"/>
<action name="monitor" role="Promoted" interval="2s" timeout="30s"/>
<action name="monitor" role="Unpromoted" interval="1s" timeout="30s"/>
<action name="validate-all" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
