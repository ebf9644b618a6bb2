/// The commands about the connection and the server, and the reasons for those that are not
/// offered.
package io.trefoil.resp.connection;
