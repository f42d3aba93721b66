# Arguments: ARCHITECTURE DATA MISSED COMMAND... See SyncForwarder.java.
# Uses no modules, because it runs before every command of a crash test.
my ($architecture, $data, $missed) = splice @ARGV, 0, 3;
my ($AUDIT_ARCH, $SYNC, $SYNCFS, $SYNC_RANGE, $SECCOMP, $PRCTL, $IOCTL, $GETXATTR) = @{{
  amd64   => [0xc000003e, 162, 306, 277, 317, 157, 16, 191],
  aarch64 => [0xc00000b7, 81, 267, 84, 277, 167, 29, 8],
}->{$architecture} or die "unsupported architecture $architecture\n"};
my ($LOAD, $JUMP_IF_EQUAL, $RETURN, $NOTIFY, $ALLOW) = (0x20, 0x15, 0x06, 0x7fc00000, 0x7fff0000);
my ($SET_FILTER, $SPEC_ALLOW, $NEW_LISTENER, $WAIT_KILLABLE, $NO_NEW_PRIVS) = (1, 4, 8, 32, 38);
my ($RECEIVE, $SEND, $CONTINUE) = (0xc0502100, 0xc0182101, 1);
my ($ENOENT, $EIO, $EAGAIN) = (2, 5, 11);

sub install_filter {
  my $filter = pack '(SCCL)*',
    $LOAD, 0, 0, 4,  $JUMP_IF_EQUAL, 1, 0, $AUDIT_ARCH,  $RETURN, 0, 0, $ALLOW,  $LOAD, 0, 0, 0,
    (map { ($JUMP_IF_EQUAL, 0, 1, $_,  $RETURN, 0, 0, $NOTIFY) } $SYNC, $SYNCFS, $SYNC_RANGE),
    $RETURN, 0, 0, $ALLOW;
  my $program = pack 'S x6 P', length($filter) / 8, $filter;
  for my $unprivileged (0, 1) {
    syscall($PRCTL, $NO_NEW_PRIVS, 1, 0, 0, 0) if $unprivileged;
    for my $flag ($WAIT_KILLABLE, 0) {    # Since Linux 5.19.
      my $listener = syscall($SECCOMP, $SET_FILTER, $NEW_LISTENER | $SPEC_ALLOW | $flag, $program);
      return $listener if $listener >= 0;
    }
  }
  die "seccomp: $!\n";
}

# Returns the result of the call, or undef if the path is on another file system.
sub forward {
  my ($path, @range) = @_;
  my $name = join ' ', 'system.ariadne.sync', @range;
  until (syscall($GETXATTR, $path, $name, 0, 0) == 0) {
    return $! == $EIO ? -$EIO : undef if $! != $EAGAIN;
    select undef, undef, undef, 0.001;
  }
  return 0;
}

sub result {
  my ($thread, $call, $fd, @range) = @_;
  return forward("/proc/$thread/fd/$fd", $call == $SYNCFS ? () : @range) if $call != $SYNC;
  # A reused process has its files outside of DATA. The host's disks need no flush.
  opendir my $open, "/proc/$thread/fd";
  defined forward($_) and last for $data, map { "/proc/$thread/fd/$_" } readdir $open;
  return 0;
}

sub serve {
  my ($listener, $command) = @_;
  $SIG{$_} = 'IGNORE' for qw(TERM INT HUP);    # The command may sync while it shuts down.
  close $_ for STDIN, STDOUT, STDERR;
  chdir '/';
  $SIG{ALRM} = sub { };
  while (-e "/proc/$command") {
    my $request = "\0" x 80;
    alarm 1;
    my $error = syscall($IOCTL, $listener, $RECEIVE, $request) == 0 ? 0 : $! + 0;
    alarm 0;
    # A signal has withdrawn a call. Only a blocking receive reports that; select does not.
    if ($error == $ENOENT) { open my $note, '>', $missed }
    next if $error;
    my ($id, @call) = unpack 'Q L x4 l x12 l x4 q q L', $request;
    my $result = result(@call);
    for my $flag (defined $result ? () : $CONTINUE, 0) {    # Since Linux 5.5.
      my $response = pack 'Q q l L', $id, 0, $result // 0, $flag;
      last if syscall($IOCTL, $listener, $SEND, $response) == 0;
    }
  }
}

# The command keeps this process, so its signals and exit code stay as they are.
my ($listener, $command) = (install_filter(), $$);
if ((fork // die "fork: $!\n") == 0) {
  serve($listener, $command) if (fork // die "fork: $!\n") == 0;
  exit 0;
}
wait;
exit 126 if $?;
delete $ENV{PERL_BADLANG};
exec { $ARGV[0] } @ARGV;
warn "$ARGV[0]: $!\n";
exit 127;
