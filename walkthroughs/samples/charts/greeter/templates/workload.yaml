apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "greeter.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "greeter.labels" . | nindent 8 }}
      annotations:
        # A new greeting changes this text, so the Deployment replaces its pods.
        checksum/page: {{ .Values.greeting | sha256sum | trunc 12 | quote }}
    spec:
      containers:
        - name: web
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          ports:
            - name: http
              containerPort: 80
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html
      volumes:
        - name: page
          configMap:
            name: {{ .Release.Name }}-page
