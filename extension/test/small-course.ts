// A small course for tests, which does not change with the real one.
import { configMapText } from './manifests.ts';

const goal = (colour: string, more = ''): string =>
  `{ title: The paint is ${colour}, object: configmap/paint, has: { data: { colour: ${colour} } }${more} }`;
const paintIt = (colour: string): string =>
  `sed -i 's/colour: .*/colour: ${colour}/' paint.yaml; kubectl apply -f paint.yaml`;

export const paintLesson = `title: Paint
chapter: Basics
summary: Change a ConfigMap.
minutes: 3
cluster: { workers: 1 }
start: kubectl apply -f paint.yaml
tasks:
  - title: Make it blue
    open: paint.yaml
    text: Change the colour.
    analogy: kube-apiserver
    goals: [${goal('blue')}]
    solution: "${paintIt('blue')}"
    explanation: The API server stored it.
    trace: { object: configmap/paint }
  - title: Make it green
    text: Change it again.
    goals: [${goal('green')}]
    solution: "${paintIt('green')}"
  - title: Predict
    open: notes.txt
    text: Make it black.
    question:
      ask: Who stores it?
      choices: [{ text: etcd, right: true, why: It does. }, { text: The kubelet, why: It does not. }]
    goals: [${goal('black')}]
    solution: "${paintIt('black')}"
`;

export const smallCourse = {
  'lessons/paint/lesson.yaml': paintLesson,
  'lessons/paint/files/paint.yaml': configMapText('paint'),
  'lessons/paint/files/notes.txt': 'Notes\n',
  'lessons/brush/lesson.yaml': `title: Brush
chapter: Tools
summary: Create a ConfigMap.
minutes: 2
cluster: { workers: 1 }
tasks:
  - title: Create it
    text: Use kubectl.
    goals: [{ title: The brush exists, object: configmap/brush }]
    solution: kubectl create configmap brush
  - title: Create another one
    text: Its solution is wrong.
    goals: [{ title: The roller exists, object: configmap/roller }]
    solution: kubectl create nothing
`,
  'drills/repair/lesson.yaml': `kind: drill
title: Repair
chapter: Trouble
exams: [CKA]
summary: The paint is wrong.
minutes: 1
cluster: { workers: 1 }
start: kubectl create configmap paint --from-literal=colour=red
tasks:
  - title: Repair it
    text: Find out how.
    goals:
      - ${goal('blue', ', points: 3')}
      - { title: The brush exists, object: configmap/brush, points: 2 }
    hints: [{ say: Look at the colour. }, { say: Look for the brush. }]
    solution: |
      kubectl patch configmap paint -p '{"data":{"colour":"blue"}}'
      kubectl create configmap brush
`,
};
