/// The HTTP client that all commands share. Begin with [Trefoil].
package io.trefoil.cli.client;
