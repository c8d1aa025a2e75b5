apiVersion: example.com/v1
kind: Gadget
metadata:
  name: {{ .Release.Name }}
spec:
  known: {{ .Capabilities.APIVersions.Has "example.com/v1/Gadget" }}
  size: {{ .Values.size | default 1 }}
