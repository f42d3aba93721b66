package ariadne.disk;

import java.io.Serializable;

/**
 * The settings of a {@link DiskRecorder}, as they are sent to the server.
 *
 * @param fault null if no call fails
 * @param output the file that gets the program's standard output; empty if it is not recorded
 */
record RecorderSettings(FileRoles roles, CallFault fault, String output) implements Serializable {}
