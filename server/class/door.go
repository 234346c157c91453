package class

import (
	"crypto/rand"
	"crypto/subtle"

	"raftplay/server/api"
	"raftplay/server/session"
)

// Entrance is what anybody sees who has the code.
type Entrance struct {
	Class  string   `json:"class"`
	Title  string   `json:"title"`
	Door   Door     `json:"door"`
	People int      `json:"people"`
	Kept   api.Span `json:"kept"` // after its last use; 0: until the server ends
}

// Entrance returns the class's entrance.
func (c *Class) Entrance() Entrance {
	s := c.state.Load()
	return Entrance{c.Code, s.Title, s.Door, s.Members(), c.hall.Kept()}
}

// Joined is what somebody gets who joins.
type Joined struct {
	Key   string `json:"key"` // theirs
	Who   int    `json:"who"`
	Name  string `json:"name"` // which nobody else has
	Waits bool   `json:"waits"`
}

// Join lets somebody in, or has them wait at the door.
func (c *Class) Join(name string) (Joined, error) {
	e, err := c.do(teacher, join{name, rand.Text(), c.hall.Limits.People})
	return Joined{e.Key, e.Who, e.Name, e.On}, err
}

// Share returns the visitor as whom the members of the class count, together.
func (c *Class) Share() string { return *c.share.Load() }

// countFor has what the members take of the server count for a visitor from now on.
func (c *Class) countFor(who string) {
	share := session.ManyOf(who)
	c.share.Store(&share)
}

// Has reports whether a key is that of somebody in the class.
func (c *Class) Has(key string) bool {
	s := c.state.Load()
	who, known := s.holder(key)
	return known && (who == teacher || !s.People[who-1].Waits)
}

// leads returns an error unless a key is the teacher's.
func (c *Class) leads(key string) error {
	if subtle.ConstantTimeCompare([]byte(key), []byte(c.state.Load().Key)) != 1 {
		return api.Errorf(api.Rights, "this needs the key of the class's teacher: send Authorization: Bearer KEY")
	}
	return nil
}

// Close ends the class for the holder of the teacher's key. Nothing of it is kept.
func (c *Class) Close(key string) error {
	if err := c.leads(key); err != nil {
		return err
	}
	_, err := c.do(teacher, Close{})
	return err
}
