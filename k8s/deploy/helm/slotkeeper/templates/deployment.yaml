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
        image: "{{ .Values.images.operator }}"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          httpGet:
            path: "/health/live"
            port: 8080
        name: "operator"
        ports:
        - containerPort: 8080
          name: "http"
        readinessProbe:
          httpGet:
            path: "/health/ready"
            port: 8080
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        resources: {{ toJson .Values.resources }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "slotkeeper-operator"
      volumes:
      - emptyDir: {}
        name: "tmp"
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      tolerations: {{ toJson .Values.tolerations }}
