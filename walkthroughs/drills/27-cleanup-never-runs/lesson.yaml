kind: drill
title: The cleanup never runs
chapter: Application design and deployment
exams: [CKAD]
summary: A CronJob has not worked for weeks.
lesson: jobs
docs:
  title: CronJob
  url: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
minutes: 8
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The cleanup never runs
    text: |
      The CronJob `cleanup` should run every night at 2:00, and has not done so for weeks. Repair it, and keep what its script does.

      Then prove that it works, with one Job made from it now.
    goals:
      - title: It will run at 2:00
        points: 2
        object: cronjob/cleanup
        has: { spec: { suspend: false } }
        where: object.spec.schedule.matches('^0?0 +0?2 +[*?] +[*] +([*?]|0-6)$')
        wanted: the schedule 0 2 * * *, and suspend false
      - title: A run of its program has succeeded
        points: 3
        all:
          - object: jobs
            where: object.metadata.ownerReferences.exists(o, o.name == 'cleanup') && object.status.conditions.exists(c, c.type == 'Complete')
            wanted: a complete Job that was created with --from=cronjob/cleanup
          - { logs: pods, contains: cleaned up }
          - object: cronjob/cleanup
            where: object.spec.jobTemplate.spec.template.spec.containers.exists(c, (c.?command.orValue([]) + c.?args.orValue([])).join(' ').contains('cleaned up'))
            wanted: the original script, echo cleaned up
          - not: &broken
              object: cronjob/cleanup
              where: object.spec.jobTemplate.spec.template.spec.containers.exists(c, c.image.matches('(^|/)(busybox|alpine)') && c.command[0].endsWith('bash'))
            wanted: a jobTemplate whose image has the shell that its command names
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
      # The column SUSPEND says True.
      kubectl get cronjob cleanup
      # A trial run shows a second fault: the image has no bash.
      kubectl create job trial --from=cronjob/cleanup
      sleep 10
      kubectl describe pods -l job-name=trial
      kubectl edit cronjob cleanup <<'DIFF'
       - command:
      -  - bash
      +  - sh
      @@
      -suspend: true
      +suspend: false
      DIFF
      # A Job keeps its template, so the proof needs a new one.
      kubectl create job proof --from=cronjob/cleanup
    explanation: The CronJob is active again, and its command exists in the image.
    trace: { object: cronjob/cleanup }
review:
  - The command was `bash`, which busybox does not have, so each run failed.
  - The CronJob was then suspended, and created no more Jobs.
