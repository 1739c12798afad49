const status = document.querySelector("footer");

async function request(path, method = "GET") {
  const response = await fetch(`/api/${path}`, { method });
  if (!response.ok) throw new Error(`The shop responded with status ${response.status}.`);
  return response.json();
}

function item(...children) {
  const element = document.createElement("li");
  element.append(...children);
  return element;
}

async function showOrders() {
  const orders = await request("orders");
  document.querySelector("#orders").replaceChildren(...orders.map((order) => item(`No. ${order.id}: ${order.product}`)));
}

function showError(error) {
  status.textContent = error.message;
}

async function start() {
  const { version, prices } = await request("products");
  status.textContent = `API version ${version}`;
  for (const [product, price] of Object.entries(prices)) {
    const button = document.createElement("button");
    button.textContent = `Order ${product}`;
    button.onclick = () => request(`orders/${product}`, "POST").then(showOrders).catch(showError);
    document.querySelector("#products").append(item(`${product}, ${price} EUR`, button));
  }
  await showOrders();
}

start().catch(showError);
