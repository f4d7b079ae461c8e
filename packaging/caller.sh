# shellcheck shell=sh disable=SC2034 # The launchers use the variable.
# The command of 'exec' gets what the launcher got, as with env(1). The shell and the JVM change that, so this notes it for the class Caller.

# Also sets 'starter', the words before the JVM. Unless it is empty, the JVM needs -Xrs.
remember_caller() { # PATH-OF-THE-JVM
  [ -r /proc/$$/environ ] || return 0
  # A program that the shell starts has the caller's signal settings and descriptors, and none of the shell's own.
  # shellcheck disable=SC3045 # Each shell of Linux has it.
  noted="$(exec sed -nE 's/^Sig(Blk|Ign):[[:space:]]*//p' /proc/self/status) $(ulimit -Sn)"
  for file in $(exec stat -c %n /proc/self/fd/* 2>/dev/null); do
    [ ! -e "/proc/$$/fd/${file##*/}" ] || noted="$noted ${file##*/}"
  done
  # The kernel limits the length of each variable.
  parts=0
  for part in $(base64 -w 65536 /proc/$$/environ); do
    export "ZITI_PEKKO_CALLER_$parts=$part"
    parts=$((parts + 1))
  done
  export ZITI_PEKKO_CALLER="$parts $noted"
  # These are for the command. ZITI_PEKKO_JAVA_OPTS has the options for our JVM.
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS

  # The JVM would keep SIGQUIT and SIGUSR2 for itself. Signals that are blocked from its start wait for the class SignalRelay.
  export _JAVA_SR_SIGNUM=61
  starter='env --block-signal=HUP,INT,QUIT,ABRT,USR1,USR2,ALRM,TERM,URG,VTALRM,PROF,WINCH,PWR'
  # 'env' takes a word with '=' for a variable.
  case $1 in *=*) starter= ;; *) $starter true 2>/dev/null || starter= ;; esac
}
