apiVersion: v2
name: gadgets
version: 0.3.0
