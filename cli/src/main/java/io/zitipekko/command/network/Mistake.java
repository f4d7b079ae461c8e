package io.zitipekko.command.network;

/** @param line from 1; 0 if it concerns the whole file */
record Mistake(int line, String message) {}
