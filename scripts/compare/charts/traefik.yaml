limit: IngressRoutes and Middlewares are only stored.
