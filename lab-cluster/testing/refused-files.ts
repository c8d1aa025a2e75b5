// The mistakes that get a beginner's first manifest refused, for the tests of every command that must explain them.

export const ACCEPTED = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: page
spec:
  replicas: 2
  selector:
    matchLabels:
      app: page
  template:
    metadata:
      labels:
        app: page
    spec:
      containers:
        - name: page
          image: nginx:1.27
`;

/** `says` has the fix, and then the original error. */
export const refusedFiles = [
  {
    mistake: 'a no-break space',
    text: ACCEPTED.replace('replicas: 2', 'replicas:\u00a02'),
    line: 6,
    says: /non-breaking spaces.* Original error: .*mapping values are not allowed/,
  },
  {
    mistake: 'a tab',
    text: ACCEPTED.replace('  replicas', '\treplicas'),
    line: 6,
    says: /does not allow tabs.* Original error: .*yaml: line/,
  },
  {
    mistake: 'a Markdown fence',
    text: `\`\`\`yaml\n${ACCEPTED}\`\`\`\n`,
    line: 1,
    says: /Markdown.* Original error: .*cannot start any token/,
  },
  {
    mistake: 'a missing dash',
    text: ACCEPTED.replace('- name', '  name'),
    line: 16,
    says: /Start its item with a dash.* Original error: .*cannot (?:unmarshal object|restore slice)/,
  },
  {
    mistake: 'an unknown field',
    text: ACCEPTED.replace('replicas', 'replica'),
    line: 6,
    says: /`replicas`.* Original error: .*unknown field "spec.replica"/,
  },
  {
    mistake: 'a wrong type',
    text: ACCEPTED.replace('replicas: 2', 'replicas: "2"'),
    line: 6,
    says: /quot.* Original error: .*(?:cannot unmarshal string|unrecognized type)/,
  },
  {
    mistake: 'a selector that does not match',
    text: ACCEPTED.replace('        app: page', '        app: web'),
    line: 13,
    says: /must match the selector.* Original error: .*`selector` does not match template `labels`/,
  },
  {
    mistake: 'a refusal that only the server makes',
    text: `${ACCEPTED}---\n${service('first')}---\n${service('second')}`,
    line: 37,
    says: /is rejected: .*already allocated/,
  },
] as const;

function service(name: string): string {
  return `apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec:
  type: NodePort
  selector: { app: page }
  ports:
    - port: 80
      nodePort: 30080
`;
}
