---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
  namespace: "slotkeeper-system"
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
        - "--coordinator-image=ghcr.io/slotkeeper/coordinator:0.3.0"
        - "--agent-image=ghcr.io/slotkeeper/agent:0.3.0"
        - "--lease-namespace=slotkeeper-system"
        - "--http-port=8080"
        image: "ghcr.io/slotkeeper/operator:0.3.0"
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
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "slotkeeper-operator"
      volumes:
      - emptyDir: {}
        name: "tmp"
