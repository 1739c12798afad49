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

function showError(error) {
  status.textContent = error.message;
}

async function order(product) {
  const { id, request_id } = await request(`orders/${product}`, "POST");
  await show();
  status.textContent = `Order ${id} was request ${request_id}`;
}

function offer(product, price, sold = 0) {
  const button = document.createElement("button");
  button.textContent = `Order ${product}`;
  button.onclick = () => order(product).catch(showError);
  return item(`${product}, ${price} EUR, ${sold} sold`, button);
}

async function show() {
  const [{ version, prices, sold, free_shipping }, orders] = await Promise.all([request("products"), request("orders")]);
  const offers = Object.entries(prices).map(([product, price]) => offer(product, price, sold[product]));
  const lines = orders.map(({ id, product, shipped }) => item(`No. ${id}: ${product}, ${shipped ? "shipped" : "open"}`));
  document.querySelector("#shipping").hidden = !free_shipping;
  document.querySelector("#products").replaceChildren(...offers);
  document.querySelector("#orders").replaceChildren(...lines);
  status.textContent = `API version ${version}`;
}

show().catch(showError);
