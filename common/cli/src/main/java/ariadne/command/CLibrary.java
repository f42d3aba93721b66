package ariadne.command;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** Calls functions of the C library that take integers and addresses, on a 64-bit system. */
public final class CLibrary {
  /**
   * Five integer arguments are passed in registers, so a function may use fewer. Each further
   * signature would take as long to link as the first.
   */
  private static final FunctionDescriptor SIGNATURE =
      FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

  private CLibrary() {}

  public static MethodHandle function(String name) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), SIGNATURE);
  }

  /** Blocks as long as the function does, and returns its result. */
  public static int call(MethodHandle function, long a, long b, long c, long d, long e) {
    try {
      return (int) function.invokeExact(a, b, c, d, e);
    } catch (Throwable failure) {
      throw new IllegalStateException("a call of the C library failed: " + failure, failure);
    }
  }
}
