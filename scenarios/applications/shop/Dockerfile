FROM python:3.15-slim
WORKDIR /app
COPY requirements.txt .
RUN pip install -r requirements.txt
COPY *.py ./
ENV LISTEN_HOST=0.0.0.0
CMD ["python", "api.py"]
