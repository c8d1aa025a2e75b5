# The base: a web server that serves the files in /usr/share/nginx/html.
FROM nginx:1.27
# A layer with your own file.
COPY index.html /usr/share/nginx/html/
EXPOSE 80
