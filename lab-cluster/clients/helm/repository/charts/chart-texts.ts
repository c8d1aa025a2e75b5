// What the charts of the simulated repository and the starter chart share.

/** The files of one version of a chart, by their names in it. */
export type ChartTexts = Readonly<Record<string, string>>;

/** Defines `CHART.fullname`, `CHART.labels` and their relatives, under the names that most public charts use. */
export function helpersOf(chart: string): string {
  return `{{/* Named templates. Other files use them like this: include "${chart}.fullname" . */}}

{{/* Shortens a text to the 63 characters that a label or the name of a Service may have. */}}
{{- define "${chart}.shortened" -}}
{{ trunc 63 . | trimSuffix "-" }}
{{- end }}

{{/* The name of the application. */}}
{{- define "${chart}.name" -}}
{{ include "${chart}.shortened" (coalesce .Values.nameOverride .Chart.Name) }}
{{- end }}

{{/* The name of the objects: RELEASE-CHART, or only RELEASE if that contains the name of the chart. */}}
{{- define "${chart}.fullname" -}}
{{- $application := coalesce .Values.nameOverride .Chart.Name -}}
{{- $both := ternary .Release.Name (print .Release.Name "-" $application) (contains $application .Release.Name) -}}
{{ include "${chart}.shortened" (coalesce .Values.fullnameOverride $both) }}
{{- end }}

{{/* The chart with its version. A label cannot contain a plus sign. */}}
{{- define "${chart}.chart" -}}
{{ include "${chart}.shortened" (print .Chart.Name "-" (replace "+" "_" .Chart.Version)) }}
{{- end }}

{{/* The labels that find the pods. A selector cannot change, so they contain no version. */}}
{{- define "${chart}.selectorLabels" -}}
app.kubernetes.io/name: {{ include "${chart}.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "${chart}.labels" -}}
{{ include "${chart}.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "${chart}.chart" . }}
{{- end }}
`;
}

/** The start of an object that has the release's name and labels. */
export function headOf(chart: string, apiVersion: string, kind: string): string {
  return `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: {{ include "${chart}.fullname" . }}
  labels:
    {{- include "${chart}.labels" . | nindent 4 }}`;
}

/** Writes the field only if the value is not empty. */
export function optional(field: string, value: string, indent: number): string {
  const margin = ' '.repeat(indent);
  return `${margin}{{- with .Values.${value} }}\n${margin}${field}:\n${margin}  {{- toYaml . | nindent ${indent + 2} }}\n${margin}{{- end }}`;
}

/** A pod for `helm test` that fetches the home page. */
export function connectionTestOf(chart: string): string {
  return `# "helm test" runs this pod. The test passes if the Service answers.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "${chart}.fullname" . }}-test-connection
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command:
        - sh
        - -c
        # A Service needs a moment to learn about a pod that has just become ready.
        - sleep 2 && wget -qO- http://{{ include "${chart}.fullname" . }}:{{ .Values.service.port }}
`;
}
