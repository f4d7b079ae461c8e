/** CI jobs: the commands for join rules, and how a job joins by one. */
@NullMarked
package io.zitipekko.command.job;

import org.jspecify.annotations.NullMarked;
