# Logs what invented users do. The exercises of a course about Kubernetes look for a user who cannot log in.
image: kodekloud/event-simulator
describedTags: [latest]
sizeMB: 30
ports: []
startTime: 100ms
memory: 12Mi
logs:
  - { after: 1s, every: 9s, line: "[{iso}] INFO in event-simulator: USER1 logged in" }
  - { after: 2s, every: 8s, line: "[{iso}] INFO in event-simulator: USER3 is viewing page2" }
  - { after: 4s, every: 7s, line: "[{iso}] INFO in event-simulator: USER4 is viewing page1" }
  - {
      after: 5s,
      every: 5s,
      line: "[{iso}] WARNING in event-simulator: USER5 Failed to Login as the account is locked due to MANY FAILED ATTEMPTS.",
    }
  - { after: 8s, every: 8s, line: "[{iso}] WARNING in event-simulator: USER7 Order failed as the item is OUT OF STOCK." }
  - { after: 9s, every: 9s, line: "[{iso}] INFO in event-simulator: USER1 logged out" }
