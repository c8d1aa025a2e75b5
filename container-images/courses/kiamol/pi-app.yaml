# A troubleshooting lab uses this name as a deliberate mistake for kiamol/ch05-pi.
image: kiamol/ch05-pi-app
tags: { exact: [] }
