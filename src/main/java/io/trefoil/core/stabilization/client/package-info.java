/// The side that compares its replica with a co-voter's and copies what it lacks. It also erases
/// surplus replicas. It limits its own rate, and slows down when clients of the store wait.
package io.trefoil.core.stabilization.client;
