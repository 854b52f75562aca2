# Mocks of Pacemaker's packages and their neighbours, for packaging/rpm/test. They have only what matters to our packages.
%global __os_install_post %{nil}
AutoReqProv: no
BuildArch: noarch
Name: pacemaker
Version: 2.1.8
Release: 1
Summary: Mock
License: MIT
Provides: pcmk-cluster-manager = %{version}
%description

%package cli
Summary: Mock
AutoReqProv: no
%description cli

%package remote
Summary: Mock
Provides: pcmk-cluster-manager = %{version}
%description remote

%package -n pcs-for-2
Summary: Mock
Requires: (pcmk-cluster-manager >= 2.1.0 with pcmk-cluster-manager < 3.0.0), (pacemaker-cli >= 2.1.0 with pacemaker-cli < 3.0.0)
%description -n pcs-for-2

%package -n pcs-for-3
Summary: Mock
Requires: pcmk-cluster-manager >= 3.0.0, pacemaker-cli >= 3.0.0
%description -n pcs-for-3

%package -n system
Summary: Mock of systemd, and of our packages with programs
Provides: /bin/sh, pacemaker-schemas, pengine = 99, pengined = 99, pengine-remoted = 99
%description -n system

%install
cd %{buildroot}
for file in etc/sysconfig/pacemaker usr/sbin/{pacemakerd,pacemaker-remoted,cibadmin} usr/lib/systemd/system/pacemaker{,_remote}.service \
  usr/lib/ocf/resource.d/pacemaker/{attribute,controld,Dummy,HealthCPU,ping,remote,Stateful}; do
  echo "of Pacemaker" | install -D -m 755 /dev/stdin $file
done

# Distributions restart an upgraded unit in one of these two ways.
%postun
[ "$1" = 0 ] || systemctl try-restart pacemaker.service
[ "$1" = 0 ] || systemctl set-property pacemaker.service Markers=+needs-restart

%postun remote
[ "$1" = 0 ] || systemctl try-restart pacemaker_remote.service
[ "$1" = 0 ] || systemctl set-property pacemaker_remote.service Markers=+needs-restart

%files
%config(noreplace) /etc/sysconfig/pacemaker
/usr/sbin/pacemakerd
/usr/lib/systemd/system/pacemaker.service
/usr/lib/ocf/resource.d/pacemaker/controld
/usr/lib/ocf/resource.d/pacemaker/remote

%files cli
/usr/sbin/cibadmin
/usr/lib/ocf/resource.d/pacemaker/[apDHS]*

%files remote
%config(noreplace) /etc/sysconfig/pacemaker
/usr/sbin/pacemaker-remoted
/usr/lib/systemd/system/pacemaker_remote.service

%files -n pcs-for-2
%files -n pcs-for-3
%files -n system
