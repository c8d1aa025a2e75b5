// Manifests that tests apply.

/** `containerFields` are further lines of the container, indented like `image`. */
export function deploymentText(name: string, replicas: number, image = 'nginx:1.27', containerFields = ''): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: web
          image: ${image}
${containerFields}`;
}

export function serviceText(name: string, type: string, ports = '[{ port: 80 }]', app = 'web'): string {
  return `apiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec: { type: ${type}, selector: { app: ${app} }, ports: ${ports} }\n`;
}

export function configMapText(name: string, colour = 'red'): string {
  return `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  colour: ${colour}\n`;
}

/** `spec` is a map in one line. */
export function podText(name: string, spec: string): string {
  return `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name} }\nspec: ${spec}\n`;
}

/** The definition of the kind Boat, with a number of seats. */
export function boatDefinitionText(maxSeats: number): string {
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: boats.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: boats, kind: Boat }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties: { spec: { type: object, properties: { seats: { type: integer, maximum: ${maxSeats} } } } }
`;
}

export const boatText = 'apiVersion: example.com/v1\nkind: Boat\nmetadata:\n  name: ark\nspec:\n  seats: 5\n';

export function together(...manifests: readonly string[]): string {
  return manifests.join('---\n');
}
