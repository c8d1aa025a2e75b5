kind: drill
title: The cleanup never runs
chapter: Application design and deployment
exams: [CKAD]
summary: A CronJob has not worked for weeks.
minutes: 8
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The cleanup never runs
    text: |
      The CronJob `cleanup` should run every night at 2:00, and has not done so for weeks. Repair it.

      Then prove that it works, with one run now.
    goals:
      - title: It will run at 2:00
        points: 2
        object: cronjob/cleanup
        has: { spec: { schedule: 0 2 * * *, suspend: false } }
      - title: A run of its program has succeeded
        points: 3
        all:
          - { logs: pods, labels: app=cleanup, contains: cleaned up }
          - { object: jobs, condition: Complete }
          - not: &broken
              object: cronjob/cleanup
              where: object.spec.jobTemplate.spec.template.spec.containers.exists(c, c.image.contains('busybox') && c.command[0].endsWith('bash'))
    hints:
      - when: { all: [{ object: jobs, condition: Complete }, *broken] }
        say: Your Job has succeeded, but the Jobs of the CronJob would still fail. Repair its `jobTemplate`.
        mistake: kubectl create job test --image=busybox:1.37 -- echo cleaned up
      - when: { not: { object: cronjob/cleanup } }
        say: You deleted the CronJob. Click **Undo**, and change it instead.
        mistake: kubectl delete cronjob cleanup
      - when: { not: { object: cronjob/cleanup, has: { spec: { schedule: 0 2 * * * } } } }
        say: The schedule was right. For a run now, use `kubectl create job test --from=cronjob/cleanup`.
        mistake: kubectl patch cronjob cleanup -p '{"spec":{"schedule":"* * * * *"}}'
      - when: { all: [{ object: jobs, condition: Failed }, { object: jobs, condition: Complete, count: 0 }] }
        say: The run failed, so there is a second fault. `kubectl describe pod NAME` shows it. Repair the CronJob, and create a new Job.
        mistake: kubectl create job test --from=cronjob/cleanup
      - when:
          all:
            - { object: jobs, condition: Complete }
            - { object: cronjob/cleanup, has: { spec: { suspend: true } } }
        say: The program works now, but the CronJob still creates no Jobs. Run `kubectl get cronjob`.
        mistake: |
          kubectl patch cronjob cleanup --type=json -p '[{"op":"replace","path":"/spec/jobTemplate/spec/template/spec/containers/0/command/0","value":"sh"}]'
          kubectl create job test --from=cronjob/cleanup
      - when: { all: [{ object: cronjob/cleanup, has: { spec: { suspend: false } } }, { object: jobs, count: 0 }] }
        say: It will start at 2:00, but does it work? Try it with `kubectl create job test --from=cronjob/cleanup`.
        mistake: kubectl patch cronjob cleanup -p '{"spec":{"suspend":false}}'
      - say: Read each column of `kubectl get cronjob`.
      - say: The image busybox has `sh`, but no `bash`.
    solution: |
      # It is suspended, and its image has no bash.
      kubectl patch cronjob cleanup --type=json -p '[{"op":"replace","path":"/spec/suspend","value":false},{"op":"replace","path":"/spec/jobTemplate/spec/template/spec/containers/0/command/0","value":"sh"}]'
      kubectl create job test --from=cronjob/cleanup
    explanation: The CronJob is active again, and its command exists in the image.
    trace: { object: cronjob/cleanup }
review:
  - The command was `bash`, which busybox does not have, so each run failed.
  - The CronJob was then suspended, and created no more Jobs.
