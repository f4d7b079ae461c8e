apiVersion: v2
name: @name@
description: @about@
type: application
version: @version@
appVersion: "@version@"
annotations:
  commit: "@commit@"
