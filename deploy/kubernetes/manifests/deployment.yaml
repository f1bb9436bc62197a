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
        - "--coordinator-image=ghcr.io/slotkeeper/coordinator:0.5.0"
        - "--agent-image=ghcr.io/slotkeeper/agent:0.5.0"
        - "--lease-namespace=slotkeeper-system"
        - "--http-port=8080"
        image: "ghcr.io/slotkeeper/operator:0.5.0"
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
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "slotkeeper-operator"
      volumes:
      - emptyDir: {}
        name: "tmp"
