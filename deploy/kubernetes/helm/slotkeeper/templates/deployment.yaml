---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
  namespace: "{{ .Release.Namespace }}"
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: "slotkeeper-operator"
      app.kubernetes.io/part-of: "slotkeeper"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: "slotkeeper-operator"
        app.kubernetes.io/part-of: "slotkeeper"
    spec:
      containers:
      - args:
        - "--coordinator-image={{ .Values.images.coordinator }}"
        - "--agent-image={{ .Values.images.agent }}"
        - "--lease-namespace={{ .Release.Namespace }}"
        - "--http-port=8080"
{{- with .Values.watchNamespaces }}
        - "--namespaces={{ join `,` . }}"
{{- end }}
        image: "{{ .Values.images.operator }}"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: 8080
          periodSeconds: 10
          timeoutSeconds: 10
        name: "operator"
        ports:
        - containerPort: 8080
          name: "http"
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: "/health/ready"
            port: 8080
          periodSeconds: 5
          timeoutSeconds: 5
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: "/health/live"
            port: 8080
          periodSeconds: 2
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        securityContext: {{ toJson (.Values.securityContext | default (fromJson `{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"readOnlyRootFilesystem":true}`)) }}
        resources: {{ toJson .Values.resources }}
      serviceAccountName: "slotkeeper-operator"
      volumes:
      - emptyDir: {}
        name: "tmp"
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      tolerations: {{ toJson .Values.tolerations }}
      securityContext: {{ toJson (.Values.podSecurityContext | default (fromJson `{"runAsNonRoot":true,"seccompProfile":{"type":"RuntimeDefault"}}`)) }}
