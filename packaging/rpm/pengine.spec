# packaging/rpm/build passes the version, and the folders of the checkout and of the built programs.
%global debug_package %{nil}
%global __os_install_post %{nil}
%global _build_id_links none
# With this epoch, dnf and zypper take a placeholder for newer than any Pacemaker.
%global placeholder_epoch 9
# The placeholders replace the packages that own Pacemaker's settings, agents and sample alerts, which a cluster goes on using. rpm leaves
# a file alone that another package claims as a ghost, so these are never missing, not even during the transaction. As configuration
# files, they also outlast our packages, until Pacemaker is installed again.
%global kept_files %{expand:
%%ghost %%config(noreplace) %%attr(644, root, root) /etc/sysconfig/pacemaker
%(for agent in attribute ClusterMon Dummy HealthCPU HealthIOWait HealthSMART ifspeed o2cb ping pingd Stateful SysInfo SystemHealth; do
  echo "%%ghost %%config %%attr(755, root, root) /usr/lib/ocf/resource.d/pacemaker/$agent"
done; for alert in file smtp snmp; do
  echo "%%ghost %%config %%attr(755, root, root) /usr/share/pacemaker/alerts/alert_$alert.sh.sample"
done)
}

# Fails while Pacemaker's own program (1) runs in its unit (2). Each package that would replace a part of it has to refuse by itself,
# because rpm goes on with the others.
%define refuse_while_running() \
if [ -d /run/systemd/system ] && [ -f /usr/sbin/%1 ] && [ ! -L /usr/sbin/%1 ] && [ ! -e /etc/systemd/system/%2.service.d/60-pengine-adopted.conf ] && systemctl --quiet is-active %2.service; then \
  echo "Pacemaker is running on this machine (%2.service). Take its cluster over with 'pengine cluster adopt', or stop it, and then install this package." >&2 \
  exit 1 \
fi \
%{nil}

# Gives the stand-in for Pacemaker's unit (1) the state of our daemon (2). The package that a placeholder replaces restarts that unit, or
# marks it for a restart, and stopping an active stand-in stops the daemon. So this runs at the end of the transaction, and removes the mark.
%define follow_daemon() \
if [ -d /run/systemd/system ] && [ "$(readlink /etc/systemd/system/%1.service)" != /dev/null ]; then \
  systemctl daemon-reload \
  systemctl set-property --runtime %1.service Markers=-needs-restart 2>/dev/null || : \
  ! systemctl --quiet is-enabled %2.service || systemctl enable %1.service \
  ! systemctl --quiet is-active %2.service || systemctl start %1.service \
fi \
%{nil}

Name: pengine
Version: %{pengine_version}
Release: 1%{?dist}
Summary: Commands for high-availability clusters
License: (MIT OR Apache-2.0) AND MIT AND ISC
Suggests: pengined
Suggests: curl

%description
pengine shows what a cluster would do and why, and controls a running cluster.
pengine-console shows the cluster in the browser. pengine-practice runs a
cluster in memory. pengine-schedulerd decides for a running Pacemaker.

%package -n pengined
Summary: Node daemon for high-availability clusters
Recommends: pengine
Suggests: corosync
Conflicts: corosync < 3.1.0, corosynclib < 3.1.0
Suggests: resource-agents

%description -n pengined
pengined runs the services of a machine or of a cluster through resource
agents. It starts them in the right order, notices failures and recovers.

%package remoted
Summary: Daemon for remote nodes of high-availability clusters
Conflicts: pengined
Suggests: resource-agents

%description remoted
pengine-remoted runs services for a cluster of pengined, on a machine or in a
container that is no member of corosync.

%package pacemaker-compat
Summary: Pacemaker's tools for clusters of pengined
Requires: pengined >= %{version}
Requires: pengine >= %{version}
Requires: pacemaker-schemas
Provides: pacemaker = 3.0.2, pacemaker-cli = 3.0.2, pcmk-cluster-manager = 3.0.2
# The pcs of RHEL 9 asks for versions below 3.0.0.
Provides: pacemaker = 2.1.9, pacemaker-cli = 2.1.9, pcmk-cluster-manager = 2.1.9
Conflicts: pacemaker < %{placeholder_epoch}:0, pacemaker-cli < %{placeholder_epoch}:0

%description pacemaker-compat
With these links to pengined, pcs, crmsh and scripts that call cibadmin,
crm_mon or crm_resource work on a cluster that pengined manages.

%package -n pacemaker
Epoch: %{placeholder_epoch}
Version: 3.0.2+pengine%{pengine_version}
Summary: Placeholder for Pacemaker on a cluster of pengined
Requires: pengine-pacemaker-compat >= %{pengine_version}
# If they came with Pacemaker, dnf would remove them as unused.
Recommends: corosync, resource-agents

%description -n pacemaker
This package keeps a role that asks for pacemaker from replacing
pengine-pacemaker-compat. Remove it to install Pacemaker again.

%package -n pacemaker-cli
Epoch: %{placeholder_epoch}
Version: 3.0.2+pengine%{pengine_version}
Summary: Placeholder for Pacemaker on a cluster of pengined
Requires: pengine-pacemaker-compat >= %{pengine_version}

%description -n pacemaker-cli
This package keeps a role that asks for pacemaker-cli from replacing
pengine-pacemaker-compat. Remove it to install Pacemaker again.

%package -n pacemaker-remote
Epoch: %{placeholder_epoch}
Version: 3.0.2+pengine%{pengine_version}
Summary: Placeholder for Pacemaker Remote on a cluster of pengined
Requires: pengine-remoted >= %{pengine_version}
Recommends: resource-agents
Provides: pcmk-cluster-manager = 3.0.2, pcmk-cluster-manager = 2.1.9

%description -n pacemaker-remote
This package keeps a role that asks for pacemaker-remote from replacing
pengine-remoted. Remove it to install Pacemaker Remote again.

%install
for package in pengine-pacemaker-compat pengine pengined pengine-remoted pacemaker-remote; do
  "%{checkout}/packaging/stage" $package "%{programs}" "%{buildroot}"
  install -D -m 644 -t "%{buildroot}/usr/share/licenses/$package" "%{checkout}"/LICENSE-*
done
# Clients on these systems look for the daemons there.
mkdir -p "%{buildroot}/usr/libexec/pacemaker"
cp --no-dereference "%{buildroot}"/usr/lib/pacemaker/* "%{buildroot}/usr/libexec/pacemaker"
mkdir -p "%{buildroot}/etc/pam.d"
%if 0%{?suse_version}
printf 'auth include common-auth\naccount include common-account\n' >"%{buildroot}/etc/pam.d/pengine-console"
%else
printf 'auth include password-auth\naccount include password-auth\n' >"%{buildroot}/etc/pam.d/pengine-console"
%endif

%post
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  systemctl try-restart pengine-console.service
fi

%preun
if [ "$1" = 0 ]; then
  [ ! -x /usr/sbin/pacemakerd ] || /usr/sbin/pengine-schedulerd uninstall || :
  [ ! -d /run/systemd/system ] || systemctl disable --now pengine-console.service pengine-audit.timer
fi

# After an upgrade the old daemon goes on, so that no service is interrupted.
%post -n pengined
[ ! -d /run/systemd/system ] || systemctl daemon-reload

%preun -n pengined
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  systemctl disable --now pengined.service
fi

%postun -n pengined
if [ "$1" = 0 ]; then
  rm -rf /var/lib/pengine/tools /var/lib/pengine/ocf /etc/systemd/system/pengined.service.wants
  rm -f /etc/systemd/system/pacemaker.service.d/60-pengine-adopted.conf /etc/systemd/system/pengined.service.d/60-pengine-adopted.conf
  find /usr/sbin /usr/lib/pacemaker -maxdepth 1 -type l -lname '*/pengined' -delete 2>/dev/null || :
fi

%post remoted
[ ! -d /run/systemd/system ] || systemctl daemon-reload

%preun remoted
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  systemctl disable --now pengine-remoted.service
fi

%pre pacemaker-compat
%refuse_while_running pacemakerd pacemaker

%post pacemaker-compat
# This package's unit replaces the stand-in that 'pengine cluster adopt' has made.
rm -f /etc/systemd/system/pacemaker.service.d/60-pengine-adopted.conf /etc/systemd/system/pengined.service.d/60-pengine-adopted.conf
# A mask from Pacemaker's time would keep the daemon from starting.
[ "$1" != 1 ] || [ "$(readlink /etc/systemd/system/pacemaker.service)" != /dev/null ] || rm /etc/systemd/system/pacemaker.service

%posttrans pacemaker-compat
%follow_daemon pacemaker pengined

%postun pacemaker-compat
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  rm -f /etc/systemd/system/multi-user.target.wants/pacemaker.service
  systemctl daemon-reload
  ! systemctl --quiet is-active pacemaker.service || systemctl stop pacemaker.service
fi

%pre -n pacemaker
%refuse_while_running pacemakerd pacemaker

%pre -n pacemaker-cli
%refuse_while_running pacemakerd pacemaker

%pre -n pacemaker-remote
%refuse_while_running pacemaker-remoted pacemaker_remote

%post -n pacemaker-remote
[ "$1" != 1 ] || [ "$(readlink /etc/systemd/system/pacemaker_remote.service)" != /dev/null ] || rm /etc/systemd/system/pacemaker_remote.service

%posttrans -n pacemaker-remote
%follow_daemon pacemaker_remote pengine-remoted

%postun -n pacemaker-remote
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  rm -f /etc/systemd/system/multi-user.target.wants/pacemaker_remote.service
  systemctl daemon-reload
  ! systemctl --quiet is-active pacemaker_remote.service || systemctl stop pacemaker_remote.service
fi

%files
%license /usr/share/licenses/pengine
%config(noreplace) /etc/default/pengine-audit
%config(noreplace) /etc/default/pengine-console
%config(noreplace) /etc/pam.d/pengine-console
/usr/bin/pengine*
/usr/sbin/pengine-schedulerd
/usr/lib/systemd/system/pengine-audit.service
/usr/lib/systemd/system/pengine-audit.timer
/usr/lib/systemd/system/pengine-console.service
/usr/share/bash-completion/completions/pengine
/usr/share/fish/vendor_completions.d/pengine.fish
/usr/share/zsh/vendor-completions/_pengine
/usr/share/pengine
%doc /usr/share/doc/pengine
/usr/share/man/man1/*
/usr/share/man/man8/pengine-schedulerd.8.gz

%files -n pengined
%license /usr/share/licenses/pengined
%config(noreplace) /etc/default/pengined
%config(noreplace) /etc/needrestart/conf.d/pengined.conf
/usr/sbin/pengined
/usr/sbin/pengine_dlm_fence
/usr/lib/systemd/system/pengined.service
/usr/lib/systemd/system/pengined-units.target
/usr/lib/systemd/system/libpod-.scope.d
/usr/lib/systemd/system/pacemaker.service.d
/usr/lib/systemd/system/pengine-audit.service.d
/usr/lib/systemd/system/pengine-console.service.d
/usr/lib/systemd/system/sbd.service.d
/usr/lib/systemd/system/corosync-qdevice.service.d
/usr/share/man/man8/pengined.8.gz
/usr/share/man/man8/pengine_dlm_fence.8.gz

%files remoted
%license /usr/share/licenses/pengine-remoted
%config(noreplace) /etc/default/pengine-remoted
%config(noreplace) /etc/needrestart/conf.d/pengine-remoted.conf
/usr/sbin/pengine-remoted
/usr/lib/systemd/system/pengine-remoted.service
/usr/lib/systemd/system/pengined-units.target
/usr/share/man/man8/pengine-remoted.8.gz

%files pacemaker-compat
%license /usr/share/licenses/pengine-pacemaker-compat
%{kept_files}
/usr/lib/pacemaker
/usr/lib/systemd/system/pacemaker.service
/usr/lib/systemd/system/pengined.service.d
/usr/lib/ocf/resource.d/pacemaker/controld
/usr/lib/ocf/resource.d/pacemaker/remote
/usr/lib/pengine
/usr/libexec/pacemaker
/usr/sbin/attrd_updater
/usr/sbin/cib*
/usr/sbin/crm*
/usr/sbin/fence_*
/usr/sbin/pacemakerd
/usr/sbin/stonith_admin
/usr/share/man/man8/attrd_updater.8.gz
/usr/share/man/man8/cib*
/usr/share/man/man8/crm*
/usr/share/man/man8/fence_*
/usr/share/man/man8/pacemakerd.8.gz
/usr/share/man/man8/stonith_admin.8.gz

%files -n pacemaker

%files -n pacemaker-cli

%files -n pacemaker-remote
%license /usr/share/licenses/pacemaker-remote
%{kept_files}
/usr/sbin/pacemaker-remoted
/usr/lib/systemd/system/pacemaker_remote.service
/usr/lib/systemd/system/pengine-remoted.service.d
/usr/share/man/man8/pacemaker-remoted.8.gz
