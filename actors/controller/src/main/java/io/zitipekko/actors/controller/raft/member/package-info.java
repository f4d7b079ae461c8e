/** The controllers that keep the log: messages between them, their reachability, and changes of their list. */
@NullMarked
package io.zitipekko.actors.controller.raft.member;

import org.jspecify.annotations.NullMarked;
