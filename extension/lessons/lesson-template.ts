// The files of a new lesson: a small one that passes its check, for a teacher to change. Pure.
import { type LessonFolder, NEWEST_RELEASE } from '../../lab-cluster/index.ts';

export function lessonTemplate(title: string): LessonFolder {
  return { 'lesson.yaml': `${head}title: ${JSON.stringify(title)}\n${body}`, 'files/web.yaml': manifest };
}

const head = `# “Kubelab: Check Lesson” tests this lesson. The Lessons view lists it under Workspace.
`;

const body = `summary: Change one number, and see which controller acts on it.
minutes: 5
picture: application
cluster: { kubernetes: '${NEWEST_RELEASE.minor}' }
start: kubectl apply -f web.yaml
tasks:
  - title: Ask for three pods
    open: web.yaml
    text: Set \`replicas\` to 3 in \`web.yaml\`. Then click **Apply** above the manifest.
    goals:
      - title: The Deployment web has 3 ready pods
        object: deployment/web
        has: { spec: { replicas: 3 }, status: { readyReplicas: 3 } }
    hints:
      - when: { object: deployment/web, has: { spec: { replicas: 4 } } }
        say: The Deployment asks for four pods, which is one too many.
        mistake: kubectl scale deployment/web --replicas=4
      - say: The field is \`spec.replicas\`.
    solution: |
      # Change the number, and send the file to the cluster.
      vi web.yaml <<'DIFF'
       spec:
      -  replicas: 2
      +  replicas: 3
      DIFF
      kubectl apply -f web.yaml
    explanation: You changed one number. The ReplicaSet controller created the missing pod.
    trace: { object: pods, labels: app=web }
review:
  - A Deployment stores what you want, and controllers make it true.
`;

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx:1.27
`;
