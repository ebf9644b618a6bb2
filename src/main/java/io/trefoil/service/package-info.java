/// What lies between the protocols of clients and the node: rights, rate limits, fairness and
/// memory. It knows no protocol. Begin with [KeyService].
package io.trefoil.service;
