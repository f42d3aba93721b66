# Traces a process and its descendants on x86-64. See StartTracer.java.
#
# The first line of input is the process's number. Whenever a process needs a patch, this script
# prints its number, and reads a line of "ADDRESS BYTES ADDRESS BYTES..." to write into its memory.
# The end of the input ends the script, and the kernel then resumes all processes.
my ($POLL, $PTRACE, $ARCH_PRCTL, $SET_FS, $ALL_THREADS) = (7, 101, 158, 0x1002, 0x40000000);
my ($PEEK_USER, $CONTINUE, $NEXT_CALL, $SEIZE, $LISTEN) = (3, 7, 24, 0x4206, 0x4208);
my $OPTIONS = 0x1f;    # Marks the stops at system calls, and follows fork, vfork, clone and exec.
my ($EXEC_EVENT, $STOP_EVENT, $TRAP, $CALL_STOP) = (4, 128, 5, 0x85);
my ($RDI, $ORIG_RAX) = (112, 120);

# The processes between an exec and the setup of thread-local storage. The dynamic linker does that
# after it has mapped the C library, and before it runs any code of the program.
my %loading;

sub register {
  my ($pid, $offset) = @_;
  my $value = "\0" x 8;
  syscall($PTRACE, $PEEK_USER, $pid, $offset, $value);
  return unpack 'q', $value;
}

sub patch {
  my ($pid) = @_;
  syswrite STDOUT, "$pid\n";
  my @words = split ' ', <STDIN> // '';
  open my $memory, '+<', "/proc/$pid/mem" or return;
  while (my ($address, $hex) = splice @words, 0, 2) {
    sysseek($memory, $address, 0) && syswrite($memory, pack 'H*', $hex) or return;
  }
}

$SIG{$_} = 'IGNORE' for qw(INT HUP PIPE);
my $first = <STDIN> // exit;

# This child exits when the input is closed. An exit at any other place than the loop's head could
# swallow a signal for a traced process.
my $alarm = fork // exit 1;
if ($alarm == 0) {
  my $input = pack 'iss', 0, 0, 0;
  close STDOUT;
  1 while syscall($POLL, $input, 1, -1) < 0;
  exit;
}

syscall($PTRACE, $SEIZE, 0 + $first, 0, $OPTIONS) == 0 or exit 1;
while ((my $pid = waitpid -1, $ALL_THREADS) != $alarm) {
  my $status = ${^CHILD_ERROR_NATIVE};
  my ($event, $signal) = ($status >> 16, $status >> 8 & 0xff);
  if (($status & 0xff) != 0x7f) {    # The process has exited.
    delete $loading{$pid};
    next;
  } elsif ($event == $STOP_EVENT && $signal != $TRAP) {    # It stays stopped until a SIGCONT.
    syscall($PTRACE, $LISTEN, 0 + $pid, 0, 0);
    next;
  } elsif ($event == $EXEC_EVENT) {
    patch($pid);
    $loading{$pid} = 1;
  } elsif ($signal == $CALL_STOP
    && register(0 + $pid, $ORIG_RAX) == $ARCH_PRCTL
    && register(0 + $pid, $RDI) == $SET_FS) {
    patch($pid);
    delete $loading{$pid};
  }
  my $delivered = $event || $signal == $CALL_STOP ? 0 : $signal;
  syscall($PTRACE, $loading{$pid} ? $NEXT_CALL : $CONTINUE, 0 + $pid, 0, $delivered);
}
