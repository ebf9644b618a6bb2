/// Questions to the voters of a key: whom to ask, when to ask again, and what the answers add up
/// to. Coordinators and proposers both ask.
package io.trefoil.core.register.quorum;
