package ariadne.chaos.image;

import java.util.ArrayList;
import java.util.List;

/**
 * Starts the program of an image where it reaches nothing of this machine but its own files and its
 * network. It has a user, a PID and a mount namespace of its own, under root, too.
 *
 * <p>No program of this machine runs with variables of the image, or after the root has changed: it
 * would load the image's libraries. So a shell waits in the new namespaces, and others change its
 * root. Then it uses only what is built into it, and becomes the program.
 */
final class ImageWalls {
  /** What the program may do as root, with its own users and files. Docker allows the same. */
  private static final String RIGHTS =
      "-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid,+setpcap,+setfcap"
          + ",+net_bind_service,+net_raw,+sys_chroot,+audit_write,+mknod";

  /**
   * From outside. Each pipe is opened by who might fail, so that its reader sees the end. What the
   * program prints goes through a pipe, since programs open {@code /dev/stdout} again.
   */
  private static final String ENTER =
      """
      root=$1 first=$2 inside=$3
      shift 3
      t=$(mktemp -d /run/image.XXXXXX) && mkfifo "$t/in" "$t/out" "$t/log" || exit 1
      chmod 755 "$t" && chmod 666 "$t"/*
      echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start

      unshare --user /bin/sh -c 'echo >&3; exec 3>&-; read -r line <"$0"' "$t/in" 3>"$t/out" &
      holder=$!
      read -r line <"$t/out" &&
        echo "0 $first 65536" >"/proc/$holder/uid_map" &&
        echo "0 $first 65536" >"/proc/$holder/gid_map" &&
        : >"$t/user" && mount --bind "/proc/$holder/ns/user" "$t/user" || exit 1
      echo >"$t/in"
      wait "$holder"

      (trap '' TERM && exec cat) <"$t/log" & # The program still logs after a SIGTERM.
      unshare --mount --pid --ipc --uts --fork --kill-child \\
        /bin/sh -e -c "$inside" sh "$t" "$root" "$first" "$@" >"$t/log" 2>&1 3>"$t/out" &
      node=$!
      read -r line <"$t/out" || { wait; exit 1; }
      nsenter --mount="/proc/$node/ns/mnt" /bin/sh -c 'cd "$1" && pivot_root . .' sh "$root" &&
        umount -i -l -N "$node" / || exit 1
      echo >"$t/in"
      umount "$t/user"
      rm -r "$t"
      wait "$node"
      code=$?
      wait
      exit "$code"
      """;

  /** The first process of the node, still with the files of this machine. */
  private static final String INSIDE =
      """
      t=$1 root=$2 first=$3 name=$4 mounts=$5 waiting=$6
      shift 6
      cd "$root"
      eval "$mounts"
      mount -t proc -o nosuid,nodev,noexec proc "$proc"
      mount -t tmpfs -o nosuid,nodev,noexec,mode=755 sys "$sys"
      cpu=devices/system/cpu
      mkdir -p -m 755 "$sys/devices" "$sys/devices/system" "$sys/$cpu"
      for list in possible present online; do # tcmalloc aborts without them.
        cat "/sys/$cpu/$list" >"$sys/$cpu/$list" && chmod 444 "$sys/$cpu/$list" || true
      done
      mount -t tmpfs -o "nosuid,mode=755,uid=$first,gid=$first" dev "$dev"
      cd "$dev"
      for device in null zero full random urandom tty; do
        : >"$device"
        mount --bind "/dev/$device" "$device"
      done
      mkdir pts shm
      mount -t devpts -o "nosuid,noexec,newinstance,ptmxmode=666,gid=$((first + 5))" devpts pts
      mount -t tmpfs -o nosuid,nodev,mode=1777 shm shm
      ln -s pts/ptmx ptmx
      ln -s /proc/self/fd fd
      ln -s fd/0 stdin
      ln -s fd/1 stdout
      ln -s fd/2 stderr
      hostname "$name" || true
      cd /
      exec 4<>"$t/in"
      signals=--default-signal=INT,QUIT # A background job ignores them, and could not trap them.
      env "$signals" true 2>/dev/null || signals=-i
      exec env "$signals" -i "PATH=$PATH" \\
        nsenter --user="$t/user" /bin/sh -e -c "$waiting" sh "$@"
      """;

  /** As root of the image. The program gets no further user namespace, where it had all rights. */
  private static final String LIMIT =
      """
      echo 0 >/proc/sys/user/max_user_namespaces
      exec setpriv "$@"
      """;

  /** As the user of the image. Its root changes while it reads. */
  private static final String BECOME =
      """
      cd /
      echo >&3
      read -r line <&4
      exec 3>&- 4<&-
      umask 022
      cd "$1"
      shift
      unset OLDPWD
      while [ "$1" != -- ]; do
        export "$1"
        shift
      done
      shift
      exec "$@"
      """;

  private ImageWalls() {}

  /**
   * The command that becomes the program.
   *
   * @param root a mount with the files of the image, for this node alone
   * @param name of the machine that the program sees
   * @param mounts commands of a shell, which begin in {@code root} and set {@code proc}, {@code
   *     dev} and {@code sys} to the folders of that name
   * @param folder where the program starts
   * @param variables each {@code NAME=VALUE}, with names that a shell knows
   */
  static List<String> command(
      String root,
      IdRange ids,
      String name,
      String mounts,
      ImageUser user,
      String folder,
      List<String> variables,
      List<String> program) {
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", ENTER, "sh"));
    words.addAll(List.of(root, Integer.toString(ids.first()), INSIDE, name, mounts, LIMIT));
    words.addAll(List.of("--reuid", "" + user.user(), "--regid", "" + user.group()));
    if (user.groups().isEmpty()) {
      words.add("--clear-groups");
    } else {
      words.addAll(
          List.of("--groups", String.join(",", user.groups().stream().map(g -> "" + g).toList())));
    }
    words.addAll(List.of("--inh-caps", "-all", "--bounding-set", RIGHTS));
    words.addAll(List.of("/bin/sh", "-e", "-c", BECOME, "sh", folder));
    words.addAll(variables);
    words.add("--");
    words.addAll(program);
    return words;
  }
}
