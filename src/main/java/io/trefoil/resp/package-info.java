/// The Redis protocol: what a client has set up, and how its commands become operations. Begin with
/// [Session].
///
/// ## Rejected alternatives
///
/// - **Compare-and-set from the client's node.** The clients of one counter would conflict and
///   retry.
/// - **Programs on other threads.** Each round would wait for two more handovers, which the
///   simulator would have to model.
/// - **LuaJ, or luajava's Java classes.** Neither can bound a script's memory.
/// - **Hash tags, or refusing keys outside `KEYS`.** Tags would put a whole application on three
///   nodes, and Redisson's locks use undeclared keys.
/// - **Running a pipeline's commands side by side by default.** `DEL lock` could overtake `SET
///   data`.
/// - **Choosing a pipeline's time by its commands.** Whether a repetition does harm depends on the
///   application, not on the words.
/// - **Netty's Redis codec.** It has no RESP3, and can neither skip a command nor count its memory.
/// - **Channels as watched keys.** Watches merge changes, and each message would go to disk.
/// - **Sending messages only to nodes with subscribers.** Every `SUBSCRIBE` would wait for all
///   nodes, and the tables would need repair.
package io.trefoil.resp;
