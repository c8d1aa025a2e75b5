apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  word: {{ required "word is required" .Values.word | quote }}
  count: {{ .Values.count | quote }}
