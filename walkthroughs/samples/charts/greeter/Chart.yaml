apiVersion: v2
name: greeter
description: A web server whose page shows a greeting
version: 0.1.0
