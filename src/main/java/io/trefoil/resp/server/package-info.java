/// The port of the Redis protocol: its connections, their pipelines, and the table of all commands.
/// Begin with [RespPort].
package io.trefoil.resp.server;
