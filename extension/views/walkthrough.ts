// The entry in VS Code's Get Started. `npm run pictures` renews its pictures.
import { lessonsViewId } from './registry.ts';

export const walkthrough = {
  id: 'course',
  title: 'Learn Kubernetes',
  description: 'Lessons and drills on a simulated cluster. There is nothing to install.',
  steps: [
    {
      id: 'open',
      title: 'Start the course',
      description:
        'A whole cluster runs inside VS Code, and your own clusters are never touched. The first lesson takes three minutes.\n[Open the Course](command:kubelab.openLesson)',
      media: {
        image: 'media/first-lesson.gif',
        altText: 'The first lesson: a command creates three pods, which appear on the nodes of the architecture diagram.',
      },
      completionEvents: ['onCommand:kubelab.openLesson'],
    },
    {
      id: 'lessons',
      title: 'Predict, then watch',
      description: `A lesson gives you one task at a time, and the state of the cluster checks it. Sometimes the cluster pauses and asks what will happen next.\n[Show the Lessons](command:${lessonsViewId}.focus)`,
      media: {
        image: 'media/lesson.png',
        altText: 'A lesson asks which node the scheduler will choose, beside the manifest and the paused cluster.',
      },
    },
    {
      id: 'sample',
      title: 'Apply a manifest',
      description:
        'Open the sample, and click **Apply file (2 objects)** above it. The architecture diagram replays your request, from kubectl through the API server and etcd to the pods. Your own files work the same way.\n[Open a Sample Manifest](command:kubelab.openSample)',
      media: {
        image: 'media/cluster-view.png',
        altText: 'A manifest beside the cluster view, in which the scheduler chooses a node for a pod.',
      },
      completionEvents: ['onCommand:kubelab.openSample'],
    },
    {
      id: 'application',
      title: 'See where an application breaks',
      description:
        'Open one of your manifests beside this page. The preview shows which part calls which, and marks a broken link before you apply it.\n[Preview Application](command:kubelab.previewApplication)',
      media: {
        image: 'media/application.png',
        altText: 'An application beside its manifest: a red cross and a note show the Service whose selector matches no pod.',
      },
      completionEvents: ['onCommand:kubelab.previewApplication'],
    },
    {
      id: 'drills',
      title: 'Practise for CKA and CKAD',
      description: `Drills are broken clusters for you to repair, sorted by the domains of the exams. They are below the lessons.\n[Show the Drills](command:${lessonsViewId}.focus)`,
      media: { image: 'media/drill.png', altText: 'A drill with its goals and points, beside a cluster whose pods do not start.' },
    },
  ],
} as const;
