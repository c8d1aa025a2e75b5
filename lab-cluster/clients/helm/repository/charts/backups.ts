// The chart `backups` of the simulated repository. It shows that Helm installs the files of `crds/`, but never upgrades
// or deletes them.
import { type ChartTexts, headOf, helpersOf } from './chart-texts.ts';

const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.lab.example
spec:
  group: lab.example
  scope: Namespaced
  names:
    kind: Backup
    singular: backup
    plural: backups
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [claimName]
              properties:
                claimName:
                  type: string
                schedule:
                  type: string
`;

const KEEP_FIELD = `                keep:
                  type: integer
                  minimum: 1
`;

const DEPLOYMENT = `${headOf('backups', 'apps/v1', 'Deployment')}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "backups.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "backups.selectorLabels" . | nindent 8 }}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: placeholder
          image: {{ .Values.image }}
          command: [sh, -c, "echo 'Version {{ .Chart.AppVersion }}. This pod is a placeholder and makes no backups.'; sleep infinity"]
`;

const README = `# backups

Defines the kind Backup. Its pod only stands in for an operator, and makes no backups.

0.2.0 adds the field spec.keep. "helm upgrade" does not change a CRD, so apply the new one yourself:

    helm show crds lab/backups | kubectl apply -f -
`;

export function backupsCharts(): readonly ChartTexts[] {
  return [backups('0.2.0', DEFINITION + KEEP_FIELD), backups('0.1.0', DEFINITION)];
}

function backups(version: string, definition: string): ChartTexts {
  return {
    'Chart.yaml': `apiVersion: v2\nappVersion: ${version}\ndescription: The custom kind Backup, as an example of crds/\nkeywords:\n- crd\n- operator\nname: backups\ntype: application\nversion: ${version}\n`,
    'values.yaml': '# The number of pods.\nreplicaCount: 1\n\nimage: busybox:1.37\n',
    'templates/_helpers.tpl': helpersOf('backups'),
    'templates/deployment.yaml': DEPLOYMENT,
    'README.md': README,
    'crds/backup.yaml': definition,
  };
}
